import { useProject } from '../../api/context';
import { completeArchive } from '../../components/manuscript/complete-archive';
import { ManuscriptDownloads } from '../../components/manuscript/manuscript-downloads';
import { PartsView } from '../../components/manuscript/parts-view';
import { useDraft } from '../../components/manuscript/use-draft';
import { FlowScope, useAsOf } from '../../components/prisma/flow-scope';
import { UpdateNote } from '../../components/versions/update-note';
import { withheldText } from '../../rules/blinding';
import { Dropdown } from '../../ui/dropdown';
import { Icon } from '../../ui/icon';
import { Loaded, Note, PageTitle } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { SideLoading } from '../../ui/slot';
import { gapLink } from './gap-links';

export function ManuscriptPage() {
  const project = useProject();
  const { api, link, hasRole, archived } = project;
  const asOf = useAsOf();
  const [{ section }] = useQueryState();
  // A link to a section may lead to figures, and the manuscript should not be written twice for it.
  const draft = useDraft(asOf, Boolean(section));
  const day = (
    <Dropdown
      kind="quiet"
      label={
        <>
          As of {asOf ?? 'today'} <Icon name="down" />
        </>
      }
    >
      <FlowScope />
    </Dropdown>
  );
  // The text of another day stays while this one loads.
  const shown = { ...draft, value: draft.value?.asOf === asOf ? draft.value : undefined };
  return (
    <>
      <PageTitle title="Manuscript" isHidden />
      <div class="row tight manuscript-tools">
        {day}
        <a class="button" href={link('manuscript', 'check')}>
          Check my document
        </a>
        {hasRole('admin') && !archived && (
          <a class="button" href={link('versions', 'new')}>
            Save a version
          </a>
        )}
        {shown.value && (
          <ManuscriptDownloads
            parts={shown.value.parts}
            readWhole={draft.readWhole}
            references={(part) => api.file('/exports/manuscript.ris', {}, { asOf, part })}
            everything={() => api.file('/exports/paper.zip', {}, { asOf }).then(completeArchive)}
          />
        )}
      </div>
      {!shown.value && <SideLoading />}
      <Loaded from={shown}>
        {({ parts, withheld }) => (
          <PartsView
            parts={parts}
            onLacksFigures={draft.wantFigures}
            checksLink={link('checks')}
            gapLink={(gap, section) => gapLink(project, gap, section)}
          >
            {!asOf && <UpdateNote />}
            {withheld && <Note tone="warn">{withheldText(withheld)}</Note>}
          </PartsView>
        )}
      </Loaded>
    </>
  );
}
