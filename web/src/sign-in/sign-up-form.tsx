import { useRef } from 'preact/hooks';
import { bodyOf } from '../api';
import { continueWithCookie, links, plainClient } from '../auth';
import { projectLink } from '../context';
import { Field, Form, textOf } from '../ui/controls';
import { deviceLabel } from './device';

export function SignUpForm({ project, secret }: { project: string; secret: string }) {
  const signedUp = useRef<unknown>(); // the invitation works once, also when saving the name has to be repeated
  async function join(data: FormData) {
    signedUp.current ??= await links.signUp(project, secret, deviceLabel());
    bodyOf(await plainClient(links.token).people.setName(textOf(data, 'person')));
    await continueWithCookie(projectLink(project));
  }
  return (
    <Form submit="Join the project" onSubmit={join}>
      <Field label="Your name" hint="As your colleagues will see it. This browser stays signed in, without a password.">
        <input name="person" required pattern=".*\S.*" autocomplete="name" />
      </Field>
    </Form>
  );
}
