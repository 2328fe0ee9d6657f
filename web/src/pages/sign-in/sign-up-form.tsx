import { continueWithCookie, hasPasswords, links } from '../../api/auth';
import { projectLink } from '../../api/context';
import { Field, textOf } from '../../ui/controls';
import { deviceLabel } from './device';
import { JoinForm } from '../../components/account/join-form';
import { NewPasswordField, passwordOf } from '../../components/account/password-field';
import { sendRepeatably } from './retry';
import { SignInNameField } from '../../components/account/sign-in-name-field';

export function SignUpForm({ name, project, secret }: { name?: string; project: string; secret: string }) {
  async function join(data: FormData, refuseNamesake: boolean) {
    const credentials = hasPasswords() && { signInName: textOf(data, 'username'), password: passwordOf(data) };
    const details = { name: textOf(data, 'person'), refuseNamesake, ...credentials };
    await sendRepeatably(secret, (retrySecret) =>
      links.signUp(project, secret, deviceLabel(), { ...details, retrySecret }),
    );
    await continueWithCookie(projectLink(project));
  }
  return (
    <JoinForm join={join}>
      <Field label="Your name" hint="As your colleagues will see it.">
        <input name="person" required pattern=".*\S.*" autocomplete="name" defaultValue={name} />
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
