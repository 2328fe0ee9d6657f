import type { ComponentChildren } from 'preact';
import { Button, Field, Form, textOf } from './controls';
import { Dialog } from './dialog';

type Props = {
  title: string;
  about: string;
  submit: string;
  onSubmit: (reason: string) => Promise<unknown>;
  onClose: () => void;
};

/** Asks for the reason that the study's history will show. */
export function ReasonDialog({
  title,
  about,
  submit,
  onSubmit,
  onClose,
  children,
}: Props & { children?: ComponentChildren }) {
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{about}</p>
      {children}
      <Form submit={submit} onSubmit={(data) => onSubmit(textOf(data, 'reason')).then(onClose)}>
        <Field label="Reason">
          <input name="reason" required maxLength={600} />
        </Field>
      </Form>
      <Button onClick={onClose}>Cancel</Button>
    </Dialog>
  );
}
