// The texts of a manuscript as its Word files have them, each with a slot that another time's manuscript also has.
import { altText, listsFindings, sectionsOf, shownText } from '../../../components/manuscript/model';
import type { Figure, Parts, Run, Section, Table } from '../../../components/manuscript/model';
import type { Printed } from '../../../rules/document/own-text';

const textOf = (runs: Run[] = []) => runs.map(({ text }) => shownText(text)).join('');

const paragraph = (name: string, slot: string, runs?: Run[]): Printed => ({
  name,
  texts: [{ slot, text: textOf(runs) }],
});

function ofTable({ id, caption, rows, footnotes }: Table): Printed[] {
  const title = textOf(caption);
  const seen = new Map<string, number>();
  const printedRows = rows.map(({ cells, studyId = '', analysisId = '' }): Printed => {
    const label = textOf(cells[0]?.runs.filter(({ kind }) => kind === 'text')).replace(/^[\d.]+: /, '');
    const row = `${id} ${analysisId} ${studyId || label}`;
    seen.set(row, (seen.get(row) ?? 0) + 1);
    return {
      name: label ? `${title.replace(/\.$/, '')}: ${label.trim()}` : title,
      texts: cells.map(({ runs }, column) => ({ slot: `${row} ${seen.get(row)} ${column}`, text: textOf(runs) })),
    };
  });
  const notes = footnotes.map(({ mark, runs }) =>
    paragraph(title, `${id} notes`, [{ kind: 'text', text: mark ? `${mark} ` : '' }, ...runs]),
  );
  return [paragraph(title, `${id} caption`, caption), ...printedRows, ...notes];
}

function ofFigure(figure: Figure): Printed[] {
  const name = textOf(figure.caption);
  const pictures = figure.pages.map(({ svg }, at) => ({
    name,
    texts: [{ slot: `${figure.id} page ${at}`, text: altText(figure, at) }],
    drawn: svg.replace(/<[^>]*>/g, ' '),
    uploaded: figure.kind === 'outside' ? svg : undefined,
  }));
  return [...pictures, paragraph(name, `${figure.id} caption`, figure.caption)];
}

const ofSection = ({ id, title, blocks }: Section): Printed[] =>
  blocks.flatMap(({ runs, table, figure }) =>
    table ? ofTable(table) : figure ? ofFigure(figure) : paragraph(title, id, runs),
  );

export const printedOf = (parts: Parts): Printed[] =>
  sectionsOf(parts)
    .filter((section) => !listsFindings(section))
    .flatMap(ofSection);
