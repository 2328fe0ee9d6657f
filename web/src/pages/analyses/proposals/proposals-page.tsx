import { Page } from '../../../ui/layout';
import { Proposals } from './proposals';

export const ProposalsPage = () => (
  <Page title="New analysis">
    <Proposals />
  </Page>
);
