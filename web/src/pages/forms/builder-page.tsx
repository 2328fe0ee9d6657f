import { useProject } from '../../api/context';
import { useLoad } from '../../ui/hooks';
import { Loaded, Page } from '../../ui/layout';
import { Builder } from './builder';
import { FormDraft } from './form-draft';
import { VersionBadge } from '../../components/definitions/version-badge';

export function BuilderPage({ id }: { id: string }) {
  const { api } = useProject();
  const page = useLoad(() => FormDraft.open(api, id));
  const view = page.value?.view;
  return (
    <Page
      title={view?.name ?? 'Form'}
      lead="Choose a question to change it. Reviewers see nothing of this until you publish."
      actions={view && <VersionBadge version={view.publishedVersion} />}
    >
      <Loaded from={page}>{(draft) => <Builder draft={draft} reopen={page.reload} />}</Loaded>
    </Page>
  );
}
