// Adds or removes a tag on the studies that a list held when the dialog opened.
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Button, Choice, Field, Form, textOf } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { count } from '../../rules/format';
import { useLoad } from '../../ui/hooks';
import { Loaded, Note } from '../../ui/layout';
import type { Filters } from '../../components/study/filters';
import { allIds } from '../../components/study/result-pages';
import { tracked } from '../../api/commands';

const BATCH = 200;
const CHANGES = { private: 'Add it for me only', shared: 'Add it and share it', remove: 'Remove my tag' };
const studies = (n: number) => count(n, 'study', 'studies');

/** The field appears after the dialog has opened and given the focus to Close. */
const focus = (input: HTMLInputElement | null) => input?.focus();

export function TagDialog({ filters, onClose }: { filters: Filters; onClose: () => void }) {
  const { api, hasRole } = useProject();
  const found = useLoad((signal) => allIds(api, filters, signal));
  const [change, setChange] = useState('private');
  const [progress, setProgress] = useState<{ sent: number; skipped: number }>();
  const isDone = progress !== undefined && progress.sent === found.value?.length;
  const mayShare = hasRole('admin', 'reviewer', 'reconciler', 'queryReviewer');

  async function apply(ids: string[], name: string) {
    for (let sent = 0, skipped = 0; sent < ids.length;) {
      const studyIds = ids.slice(sent, sent + BATCH);
      const request = { studyIds, name, shared: change === 'shared', remove: change === 'remove' };
      skipped += (await api.post('/tags', {}, request, { refresh: false })).skipped;
      sent += studyIds.length;
      setProgress({ sent, skipped });
    }
  }

  return (
    <Dialog title="Tag all studies in this list" onClose={onClose}>
      <Loaded from={found}>
        {(ids) =>
          isDone ? (
            <Note tone="good">
              The tag is {change === 'remove' ? 'no longer' : 'now'} on {studies(progress.sent - progress.skipped)}.
              {progress.skipped > 0 && ` Left out: ${studies(progress.skipped)} removed or merged meanwhile.`}
            </Note>
          ) : (
            <Form
              submit={`Apply to ${studies(ids.length)}`}
              onSubmit={(data) => tracked('Tag all studies', () => apply(ids, textOf(data, 'name')))}
            >
              <Field label="Tag name">
                <input ref={focus} name="name" required maxLength={33} autocomplete="off" />
              </Field>
              {Object.entries(CHANGES)
                .filter(([key]) => mayShare || key !== 'shared')
                .map(([key, label]) => (
                  <Choice type="radio" name="change" checked={change === key} onChange={() => setChange(key)}>
                    {label}
                  </Choice>
                ))}
              {progress && <p role="status">{studies(progress.sent)} done so far. Keep this open until all are.</p>}
            </Form>
          )
        }
      </Loaded>
      <Button onClick={onClose}>Close</Button>
    </Dialog>
  );
}
