import { useState } from 'preact/hooks';
import { links } from '../../api/auth';
import { Field, Form, textOf } from '../../ui/controls';
import { Note } from '../../ui/layout';

export function MailLinkForm() {
  const [minutes, setMinutes] = useState(0);
  async function request(data: FormData) {
    setMinutes((await links.requestMail(textOf(data, 'address'))).expiresInMinutes);
  }
  return (
    <Form submit="Email me a sign-in link" onSubmit={request} onInput={() => setMinutes(0)}>
      <Field label="Email address" hint="One that you have confirmed. Using it as your sign-in name is not enough.">
        <input name="address" type="email" required autocomplete="email" />
      </Field>
      {minutes > 0 && (
        <Note>
          If this address is confirmed for an account, the server will try to send a link, which works for {minutes}{' '}
          minutes. If none arrives, ask for a recovery link.
        </Note>
      )}
    </Form>
  );
}
