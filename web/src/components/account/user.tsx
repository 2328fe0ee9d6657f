// The signed-in person and their name.
import type { AnswerOf, Client, OperationOf } from '@evidenced/client';
import { ok } from '../../api/project-api';
import { providerName } from '../../api/auth';
import { Field, textOf } from '../../ui/controls';
import { useLoad } from '../../ui/hooks';
import { Loaded } from '../../ui/layout';
import { trackedCall } from '../../api/commands';

type Me = AnswerOf<OperationOf<'/v1/me', 'get'>>;
export type User = { client: Client; me: Me };

export const loadMe = async (client: Client): Promise<Me> =>
  ok(await client.reads.get('/v1/me', {}, { patienceMs: 15_000 })).value;

/** A name is stored only when its owner submits it. */
export function NameField({ me }: { me: Me }) {
  const name = useLoad(async () => me.name ?? me.suggestedName ?? (await providerName()) ?? '');
  return (
    <Loaded from={name}>
      {(value) => (
        <Field label="Your name" hint="As your colleagues will see it.">
          <input name="person" required autocomplete="name" defaultValue={value} />
        </Field>
      )}
    </Loaded>
  );
}

export async function saveName({ client, me }: User, data: FormData): Promise<void> {
  if (data.has('person'))
    me.name = (await trackedCall<Me>('Save your name', () => client.people.setName(textOf(data, 'person')))).name;
}
