import { Page } from '../../../ui/layout';
import { NewAnalysis } from './new-analysis';

export const ProposalsPage = () => (
  <Page title="New analysis">
    <NewAnalysis />
  </Page>
);
