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
      <Field label="Email address" hint="The one that you confirmed under Account.">
        <input name="address" type="email" required autocomplete="email" />
      </Field>
      {minutes > 0 && (
        <Note tone="good">
          If this address belongs to an account, a link is on its way. It works for {minutes} minutes.
        </Note>
      )}
    </Form>
  );
}
