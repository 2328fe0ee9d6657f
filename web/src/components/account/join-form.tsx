import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Choice, Form, textOf } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { firstError, throwAsSentence } from './invalid';

type Props = { join: (data: FormData, refuseNamesake: boolean) => Promise<void>; children: ComponentChildren };

/** Warns before the name in its field `person` joins a project a second time. */
export function JoinForm({ join, children }: Props) {
  const [namesake, setNamesake] = useState<string | null>(null),
    [isOtherPerson, setOtherPerson] = useState(false);
  async function submit(data: FormData) {
    const name = textOf(data, 'person');
    try {
      await join(data, !(isOtherPerson && name === namesake));
    } catch (error) {
      if (firstError(error)?.code !== 'namesake') throwAsSentence(error);
      setNamesake(name);
      setOtherPerson(false);
    }
  }
  return (
    <Form submit="Join the project" onSubmit={submit}>
      {children}
      {namesake !== null && (
        <>
          <Note tone="warn">
            “{namesake}” is already in this project. If that is you, sign in to that account instead: with a second one,
            your votes would count as two reviewers’.
          </Note>
          <Choice checked={isOtherPerson} onChange={() => setOtherPerson(!isOtherPerson)}>
            I am a different person. The project’s lead will be told.
          </Choice>
        </>
      )}
    </Form>
  );
}
