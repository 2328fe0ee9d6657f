import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Download, Field } from '../../ui/controls';
import { savedName } from './downloads';

/** Without `version`, the page shows the review as it is now, or was at `asOf`. */
type Props = { title: string; version?: { id: string; name: string }; asOf?: string };

export function ReaderPageDownload({ title, version, asOf }: Props) {
  const { api } = useProject();
  const [typed, setTyped] = useState('');
  const authors = typed.trim() || undefined;
  const load = () =>
    version
      ? api.file('/versions/{version}/review.html', { version: version.id }, { authors })
      : api.file('/exports/review.html', {}, { asOf, authors });
  return (
    <div class="stack">
      <p>
        One file that works offline, for a journal’s supplement or a repository. A reader can follow each finding to its
        plot, numbers and quotes. Read it before you publish it.
      </p>
      <Field label="Authors (optional)" hint="The page names nobody unless you do.">
        <input value={typed} data-unguarded onInput={(event) => setTyped(event.currentTarget.value)} />
      </Field>
      <div class="row">
        <Download name={savedName([title, version?.name, 'Reader’s page'], 'html')} load={load}>
          Download the reader’s page
        </Download>
      </div>
    </div>
  );
}
