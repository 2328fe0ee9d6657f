import { useGet } from '../../../api/query';
import { Loaded, Page } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import { Editor } from './editor';

/** Edits the analysis `id`, or else starts a new one, from `?copy=` or from nothing. */
export function AnalysisEditorPage({ id }: { id?: string }) {
  const [{ copy }] = useQueryState();
  const list = useGet('/analyses', {});
  const survey = useGet('/analysis-proposals', {}, { withProtocol: false });
  return (
    <Page
      title={id ? 'Edit the analysis' : copy ? 'Copy the analysis' : 'Define an analysis'}
      lead={copy && 'For a sensitivity analysis, change a setting here, or save the copy and leave studies out of it.'}
    >
      <Loaded from={list}>
        {(stored) => (
          <Loaded from={survey}>
            {(value) => <Editor source={id ?? copy} isCopy={!id} list={stored} survey={value} />}
          </Loaded>
        )}
      </Loaded>
    </Page>
  );
}
