import { SignInRefused } from '@evidenced/client';
import { continueWithCookie, hasPasswords, links } from '../auth';
import { projectLink } from '../context';
import { Field, textOf } from '../ui/controls';
import { deviceLabel } from './device';
import { JoinForm } from './join-form';
import { NewPasswordField, passwordOf } from './password-field';
import { SignInNameField } from './sign-in-name-field';

const retryKey = (secret: string) => `evidenced:sign-up:${secret}`;

/** Has this tab sent a sign-up whose response it never got? */
export const isSignUpUnanswered = (secret: string): boolean => sessionStorage.getItem(retryKey(secret)) !== null;

export function SignUpForm({ project, secret }: { project: string; secret: string }) {
  async function join(data: FormData, refuseNamesake: boolean) {
    const earlier = sessionStorage.getItem(retryKey(secret)),
      retrySecret = earlier ?? crypto.randomUUID();
    const credentials = hasPasswords() && { signInName: textOf(data, 'username'), password: passwordOf(data) };
    sessionStorage.setItem(retryKey(secret), retrySecret);
    try {
      await links.signUp(project, secret, deviceLabel(), {
        name: textOf(data, 'person'),
        retrySecret,
        refuseNamesake,
        ...credentials,
      });
    } catch (error) {
      if (error instanceof SignInRefused && !earlier) sessionStorage.removeItem(retryKey(secret));
      throw error;
    }
    sessionStorage.removeItem(retryKey(secret));
    await continueWithCookie(projectLink(project));
  }
  return (
    <JoinForm join={join}>
      <Field label="Your name" hint="As your colleagues will see it.">
        <input name="person" required pattern=".*\S.*" autocomplete="name" />
      </Field>
      {hasPasswords() && (
        <>
          <SignInNameField isNew />
          <NewPasswordField label="Password" />
        </>
      )}
    </JoinForm>
  );
}
