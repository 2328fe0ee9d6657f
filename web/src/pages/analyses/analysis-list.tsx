// The side list of the analyses, by comparison, and of the syntheses.
import type { Schemas } from '@evidenced/client';
import { Fragment } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Diamond } from '../../components/grade/diamond';
import { useRestrictionText } from '../../components/plots/use-restriction-text';
import { effectLinesOf, type Conclusion } from '../../rules/conclusions';
import { groupBy } from '../../rules/tree';
import { Icon } from '../../ui/icon';
import { SideLink } from '../../ui/side-link';
import type { Analysis } from './definition';
import { NumberedTitle } from './numbered-title';
import { inNumberOrder } from './numbering';
import { ROLE_NAMES, roleOf } from './role';
import { ScriptLink } from './scripts/script-link';
import type { Synthesis } from './syntheses/kind';
import { isScript, kindOf } from './syntheses/kinds';
import { useSynthesisNames } from './syntheses/use-names';
import { comparisonText, nameText } from './wording';

type Props = { list: Schemas['AnalysisList']; syntheses: Synthesis[]; conclusions: Conclusion[]; shown?: string };

export function AnalysisList({ list: { items, sorting }, syntheses, conclusions, shown }: Props) {
  const { link, origin, archived } = useProject();
  const nameOf = useSynthesisNames(syntheses);
  const { keptOf } = useRestrictionText(items);
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(
    () => root.current?.querySelector('[aria-current=page]')?.scrollIntoView({ block: 'nearest' }),
    [shown],
  );
  const scripts = syntheses.filter(({ definition }) => isScript(definition));
  const unpooled = syntheses.filter(({ definition }) => !isScript(definition));
  const scope = items.some(({ id }) => id === shown) ? `?analysis=${shown}` : '';

  function row(analysis: Analysis) {
    const { id, definition } = analysis;
    const conclusion = conclusions.find(({ analysisId }) => analysisId === id);
    const details = [
      definition.restrictions?.[0] && keptOf(definition),
      roleOf(definition) !== 'main' && ROLE_NAMES[roleOf(definition)],
      conclusion && effectLinesOf(conclusion)[0],
    ];
    return (
      <a key={id} class="item" href={link('analyses', id)} aria-current={id === shown && 'page'}>
        <span class="grow">
          <NumberedTitle analysis={analysis} title={nameText(definition)} />{' '}
          <small>{details.filter(Boolean).join(' · ')}</small>
        </span>
        {conclusion && <Diamond row={conclusion} />}
      </a>
    );
  }

  return (
    <>
      <div class="row side-title">
        <span class="grow">Analyses</span>
        {!archived && (
          <a class="button quiet" href={link('analyses', 'proposals')} aria-label="New analysis">
            <Icon name="plus" /> New
          </a>
        )}
      </div>
      <div ref={root} class="side-scroll analysis-list" role="group" aria-label="Analyses">
        {[...groupBy(inNumberOrder(items), ({ definition }) => comparisonText(definition, sorting))].map(
          ([comparison, group]) => (
            <Fragment key={comparison}>
              <p class="eyebrow">{comparison || 'Without a comparison'}</p>
              {group.map(row)}
            </Fragment>
          ),
        )}
        {scripts.length > 0 && <p class="eyebrow">Your own scripts</p>}
        {scripts.map((synthesis) => (
          <ScriptLink key={synthesis.id} synthesis={synthesis} isShown={synthesis.id === shown} />
        ))}
        {unpooled.length > 0 && <p class="eyebrow">Without pooling</p>}
        {unpooled.map(({ id, definition }) => (
          <a key={id} class="item" href={link('syntheses', id)} aria-current={id === shown && 'page'}>
            <span class="grow">
              {nameOf(definition)} <small>{kindOf(definition)?.label}</small>
            </span>
          </a>
        ))}
      </div>
      <div class="side-foot">
        {items.length > 0 && !archived && (
          <>
            <SideLink href={link(`arms${scope}`)} icon="merge">
              Group the arms
            </SideLink>
            <SideLink href={link(`outcomes${scope}`)} icon="clock">
              Group outcomes and times
            </SideLink>
          </>
        )}
        {origin && (
          <SideLink href={link('import-report')} icon="upload">
            Import report
          </SideLink>
        )}
      </div>
    </>
  );
}
