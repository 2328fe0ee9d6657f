import { useProject } from '../../../api/context';
import { savedName } from '../../../components/exports/downloads';
import { nameOf, useMembers } from '../../../components/members/members';
import { Button, Download } from '../../../ui/controls';
import { Dropdown } from '../../../ui/dropdown';
import { Icon } from '../../../ui/icon';
import { MoreMenu } from '../../../ui/more-menu';
import type { ViewProps } from '../syntheses/kind';
import { studiesText } from '../wording';
import { FolderDownload } from './folder-download';

const dayText = (instant: string) => new Date(instant).toLocaleDateString(undefined, { day: 'numeric', month: 'long' });

export function RunHeading({ result, remove }: ViewProps) {
  const { api, link, archived } = useProject();
  const members = useMembers();
  const { id, definition } = result.synthesis;
  const { hasRun, typed, studyCount } = result.script!;
  const { files = [], addedBy, addedAt } = definition.script?.run ?? {};
  const facts = [
    hasRun && typed ? 'From another program' : 'Your own script',
    addedBy && addedAt && `${typed ? 'Typed' : 'Run added'} by ${nameOf(addedBy, members)} on ${dayText(addedAt)}`,
    hasRun && studyCount > 0 && `Data of ${studiesText(studyCount)}`,
  ];
  const fileDownload = (path: string) => (
    <Download
      key={path}
      name={path.split('/').at(-1)!}
      load={() => api.file('/syntheses/{synthesis}/file', { synthesis: id }, { path })}
    >
      {path}
    </Download>
  );
  const earlier = definition.outside?.source.asOf;
  return (
    <>
      <div class="row tight">
        <p class="eyebrow grow">{facts.filter(Boolean).join(' · ')}</p>
        {!archived && (
          <a class="button quiet" href={link('syntheses', id, 'edit')}>
            <Icon name="edit" /> Edit
          </a>
        )}
        <Dropdown
          kind="quiet"
          label={
            <>
              <Icon name="download" /> Download
            </>
          }
        >
          <FolderDownload synthesis={result.synthesis}>The folder, with today’s data</FolderDownload>
          {earlier && (
            <Download
              name={savedName([definition.name, 'earlier data'], 'zip')}
              load={() => api.file('/syntheses/{synthesis}/folder.zip', { synthesis: id }, { asOf: earlier })}
            >
              The folder, with the data that it was computed from
            </Download>
          )}
          {files.length > 0 && <hr />}
          {files.map(({ path }) => fileDownload(path))}
        </Dropdown>
        {!archived && (
          <MoreMenu of={definition.name}>
            <Button confirm={`Delete “${definition.name}”? The extracted data stay.`} onClick={remove}>
              Delete
            </Button>
          </MoreMenu>
        )}
      </div>
      <h2 class="sentence">{definition.name}</h2>
    </>
  );
}
