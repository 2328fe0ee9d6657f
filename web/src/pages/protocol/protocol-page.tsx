// What the review set out to do. The criteria, outcomes and analyses are read from where they are stored.
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { DECLARATION_FIELDS, REGISTRATION_FIELDS } from '../../rules/protocol';
import { Loaded, Page } from '../../ui/layout';
import { AmendmentsSection } from './amendments-section';
import { AnalysesSection } from './analyses-section';
import { CriteriaSection } from './criteria-section';
import { MethodsSection } from './methods-section';
import { OutcomesSection } from './outcomes-section';
import { QuestionSection } from './question-section';
import { SearchesSection } from './searches-section';
import { StatementsSection } from './statements-section';
import { useDefinitions } from './use-definitions';

export function ProtocolPage() {
  const { api, hasRole } = useProject();
  const mayExport = hasRole('admin', 'reconciler');
  const definitions = useDefinitions();
  const stored = useRead(['protocol', mayExport], () =>
    Promise.all([api.get('/protocol', {}), mayExport ? api.get('/analyses', {}) : undefined]),
  );
  return (
    <Page
      title="Protocol"
      lead="What the review set out to do. All of it is optional, and it goes into the manuscript."
    >
      <Loaded from={stored}>
        {([protocol, plan]) => (
          <Loaded from={definitions}>
            {({ criteria, outcomes }) => (
              <>
                <QuestionSection protocol={protocol} />
                <StatementsSection
                  id="registration"
                  title="Registration"
                  fields={REGISTRATION_FIELDS}
                  protocol={protocol}
                />
                <CriteriaSection criteria={criteria} />
                <OutcomesSection forms={outcomes} scope={protocol.statements} plan={plan} />
                {plan && (plan.items.length > 0 || protocol.statements.kind !== 'scoping') && (
                  <>
                    {plan.methods && <MethodsSection methods={plan.methods} ownModelCount={plan.ownModelCount ?? 0} />}
                    <AnalysesSection plan={plan} forms={outcomes} scope={protocol.statements} />
                  </>
                )}
                {mayExport && <SearchesSection protocol={protocol} />}
                {mayExport && <AmendmentsSection protocol={protocol} />}
                <StatementsSection
                  id="declarations"
                  title="Declarations"
                  fields={DECLARATION_FIELDS}
                  protocol={protocol}
                />
              </>
            )}
          </Loaded>
        )}
      </Loaded>
    </Page>
  );
}
