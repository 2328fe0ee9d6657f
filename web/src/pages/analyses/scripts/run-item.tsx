import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { words } from '../../../rules/format';
import { Button, Field, Form, textOf } from '../../../ui/controls';
import { Dialog } from '../../../ui/dialog';
import { Note } from '../../../ui/layout';
import type { ViewProps } from '../syntheses/kind';
import { PlaceMenu } from './place-menu';
import { withItem, type Place } from './run';

type Props = ViewProps & {
  kind: 'table' | 'figure';
  item: { name: string; place: Place; caption?: string; leftOut?: string };
  children: ComponentChildren;
};

/** A table or figure, with its place and caption. */
export function RunItem({ kind, item: { name, place, caption, leftOut }, children, ...props }: Props) {
  const { archived } = useProject();
  const { definition, version } = props.result.synthesis;
  const [openedVersion, setOpenedVersion] = useState<number>();
  const close = () => setOpenedVersion(undefined);

  async function save(data: FormData) {
    const next = withItem(definition, { kind, name, caption: textOf(data, 'caption') || undefined });
    // After a refusal the dialog shows the stored caption, and the next attempt replaces that.
    await props.update(next, { baseVersion: openedVersion! || version }).catch((error: unknown) => {
      setOpenedVersion(0);
      throw error;
    });
    close();
  }

  return (
    <figure class="run-item" aria-label={name}>
      <div class="row">
        <h3 class="grow">{name.includes(' ') ? name : words(name)}</h3>
        <PlaceMenu {...props} item={{ kind, name, place }} />
      </div>
      {leftOut && <Note tone="warn">The manuscript leaves it out. {leftOut}</Note>}
      {children}
      <figcaption>
        {caption}{' '}
        {!archived && (
          <Button kind="quiet" onClick={() => setOpenedVersion(version)}>
            {caption ? 'Edit the caption' : 'Write a caption'}
          </Button>
        )}
      </figcaption>
      {openedVersion !== undefined && (
        <Dialog title={`Caption of “${name}”`} onClose={close}>
          <Form submit="Save the caption" onSubmit={save}>
            {openedVersion === 0 && caption && <Note>The stored caption is: {caption}</Note>}
            <Field label="Caption" hint={`Say what the ${kind} shows. Later runs keep it.`}>
              <textarea name="caption" rows={3} maxLength={600} defaultValue={caption} />
            </Field>
          </Form>
          <div class="row">
            <Button onClick={close}>Cancel</Button>
          </div>
        </Dialog>
      )}
    </figure>
  );
}
