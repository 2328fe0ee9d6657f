import { useState } from 'preact/hooks';
import { continueWithCookie, hasMail, hasPasswords, links } from '../../api/auth';
import { projectLink } from '../../api/context';
import { Field, textOf } from '../../ui/controls';
import { deviceLabel } from './device';
import { looksLikeAddress } from '../../components/account/addresses';
import { JoinForm } from '../../components/account/join-form';
import { NewPasswordField, passwordOf } from '../../components/account/password-field';
import { sendRepeatably } from './retry';
import { SignInNameField } from '../../components/account/sign-in-name-field';

export function SignUpForm({ name, project, secret }: { name?: string; project: string; secret: string }) {
  const [signInName, setSignInName] = useState('');
  async function join(data: FormData, refuseNamesake: boolean) {
    const credentials = hasPasswords() && { signInName: textOf(data, 'username'), password: passwordOf(data) };
    const details = {
      name: textOf(data, 'person'),
      address: textOf(data, 'address') || undefined,
      refuseNamesake,
      ...credentials,
    };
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
          <SignInNameField isNew onInput={setSignInName} />
          <NewPasswordField label="Password" />
        </>
      )}
      {hasMail() &&
        (looksLikeAddress(signInName.trim()) ? (
          <p>
            We will ask you by email to confirm this address, so that you can get back in if you forget your password.
          </p>
        ) : (
          <Field
            label="Email address"
            hint="Optional. Once you have confirmed it, you can get back in by a mailed link."
          >
            <input name="address" type="email" autocomplete="email" />
          </Field>
        ))}
    </JoinForm>
  );
}
