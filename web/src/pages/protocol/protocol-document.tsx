import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import type { FormOutcomes } from '../../components/outcome-list/form-outcomes';
import { declarationsOf, outlineOf, registrationOf, type SectionId } from '../../rules/protocol-outline';
import { Amendments } from './amendments';
import { Eligibility } from './eligibility';
import { Outcomes } from './outcomes';
import { Outline } from './outline';
import { PlannedAnalyses } from './planned-analyses';
import { Question } from './question';
import { Searches } from './searches';
import { Section } from './section';
import { StatementList } from './statement-list';
import { StatisticalMethods } from './statistical-methods';

type Props = {
  protocol: Schemas['Protocol'];
  /** Only for those who may see results. */
  plan?: Schemas['AnalysisList'];
  profiles: Schemas['ProfileView'][];
  forms: FormOutcomes[];
};

export function ProtocolDocument({ protocol, plan, profiles, forms }: Props) {
  const { statements } = protocol;
  const analyses = plan?.items.map(({ definition }) => definition);
  const outline = outlineOf({ protocol, profiles, forms, analyses });
  const plannedIds = protocol.registeredAt ? (protocol.plannedAnalysisIds ?? []) : undefined;
  const contents: Record<SectionId, ComponentChildren> = {
    question: <Question protocol={protocol} />,
    criteria: <Eligibility profiles={profiles} />,
    outcomes: <Outcomes forms={forms} scope={statements} analyses={analyses ?? []} />,
    searches: <Searches protocol={protocol} />,
    methods: plan && (
      <>
        {plan.methods && <StatisticalMethods methods={plan.methods} ownModelCount={plan.ownModelCount ?? 0} />}
        <PlannedAnalyses plan={plan} plannedIds={plannedIds} forms={forms} scope={statements} />
      </>
    ),
    registration: <StatementList name="registration" statements={registrationOf(statements)} protocol={protocol} />,
    declarations: <StatementList name="declarations" statements={declarationsOf(statements)} protocol={protocol} />,
    amendments: <Amendments protocol={protocol} />,
  };
  return (
    <div class="protocol">
      {outline.map(({ id }) => (
        <Section key={id} id={id}>
          {contents[id]}
        </Section>
      ))}
      <Outline items={outline} amendmentCount={protocol.amendments.length} />
    </div>
  );
}
