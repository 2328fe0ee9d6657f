import type { Schemas } from '@evidenced/client';
import { Table } from '../../../ui/layout';
import { comparesArms, MEASURES } from '../definition';
import { effectText, intervalText, numbersText, numberText, percentText, pText, sizeText, testText } from '../wording';
import { useSourceLink, type Result, type Row } from './use-result';

function statisticsOf({ analysis: { definition }, pooled, subgroupTest, egger }: Result) {
  const { p, i2, heterogeneity, tau2, tau2Interval, prediction, rowCount = 0 } = pooled ?? {};
  const range = tau2Interval ? ` (${numberText(tau2Interval.lower, 3)} to ${numberText(tau2Interval.upper, 3)})` : '';
  return Object.entries({
    'Test for an effect': p && (comparesArms(definition) || definition.measure === 'correlation') && pText(p),
    Heterogeneity: heterogeneity && `I² = ${percentText(i2)}; ${testText('Q', heterogeneity)}`,
    'Variance between studies': tau2 && `τ² = ${numberText(tau2, 3)}${range}`,
    'Prediction interval': prediction && rowCount > 2 && intervalText(prediction),
    'Subgroup differences': subgroupTest && testText('Q', subgroupTest),
    'Egger’s test': egger && testText('t', egger),
  }).filter(([, text]) => text);
}

export function RowTable({ result }: { result: Result }) {
  const sourceLink = useSourceLink(result);
  const { rows, subgroups, pooled, analysis } = result;
  const sides = (['intervention', 'comparator'] as const).filter((side) => rows.some((row) => numbersText(row[side])));
  const bias = rows.some(({ riskOfBias }) => riskOfBias) ? ['Risk of bias'] : [];
  const line = (row: Row) => [
    <a href={sourceLink(row)}>{row.label}</a>,
    ...sides.map((part) => numbersText(row[part]) && <a href={sourceLink(row, { part })}>{numbersText(row[part])}</a>),
    row.notEstimable ? `Not estimable: ${row.notEstimable}` : effectText(row),
    percentText(row.weight, 1),
    ...bias.map(() => row.riskOfBias),
  ];
  const total = (name: string, fit?: Schemas['AnalysisFit']) => [
    <b>
      {name} {fit && `(${sizeText(fit)})`}
    </b>,
    ...sides.map(() => ''),
    <b>{effectText(fit)}</b>,
    '',
    ...bias.map(() => ''),
  ];
  const grouped = subgroups.flatMap((group) => [
    ...rows.filter(({ subgroup }) => subgroup === group.name).map(line),
    total(`Subtotal: ${group.name}`, group.pooled),
  ]);
  return (
    <div class="stack analysis-table">
      <Table
        columns={[
          'Study',
          ...sides.map((side) => result[side] ?? 'Numbers'),
          `${MEASURES[analysis.definition.measure]} (95% CI)`,
          'Weight',
          ...bias,
        ]}
        rows={[...(subgroups.length > 0 ? grouped : rows.map(line)), total('Total', pooled)]}
      />
      <dl class="analysis-facts">
        {statisticsOf(result).map(([name, text]) => (
          <>
            <dt>{name}</dt>
            <dd>{text}</dd>
          </>
        ))}
      </dl>
    </div>
  );
}
