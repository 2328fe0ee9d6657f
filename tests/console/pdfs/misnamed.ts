// A PDF whose symbol font draws − and ± but stores other characters for them, as some publishers' do.

/** Each of `lines` has ASCII and those two signs. A tab goes to the next column. */
export function misnamedPdf(lines: string[], minus: string, plusMinus: string): Buffer {
  const hex = (character: string) => character.charCodeAt(0).toString(16).padStart(4, '0');
  const stream = (content: string) => `<< /Length ${content.length} >>\nstream\n${content}\nendstream`;
  const shown = (cell: string) =>
    cell
      .split(/([−±])/)
      .map(
        (part) =>
          ({ '−': '/S 14 Tf <2d> Tj', '±': '/S 14 Tf <b1> Tj' })[part] ??
          `/T 14 Tf (${part.replace(/[()]/g, '\\$&')}) Tj`,
      )
      .join(' ');
  const objects = [
    '<< /Type /Catalog /Pages 2 0 R >>',
    '<< /Type /Pages /Kids [3 0 R] /Count 1 >>',
    '<< /Type /Page /Parent 2 0 R /MediaBox [0 0 420 300] /Contents 4 0 R /Resources << /Font << /T 5 0 R /S 6 0 R >> >> >>',
    stream(
      lines
        .flatMap((line, row) =>
          line.split('\t').map((cell, column) => `BT ${30 + 120 * column} ${260 - 22 * row} Td ${shown(cell)} ET`),
        )
        .join('\n'),
    ),
    '<< /Type /Font /Subtype /Type1 /BaseFont /Times-Roman >>',
    '<< /Type /Font /Subtype /Type1 /BaseFont /Symbol /ToUnicode 7 0 R >>',
    stream(
      `begincmap 1 begincodespacerange <00> <ff> endcodespacerange 2 beginbfchar <2d> <${hex(minus)}> <b1> <${hex(plusMinus)}> endbfchar endcmap`,
    ),
  ];
  let pdf = '%PDF-1.4\n',
    table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const [at, object] of objects.entries()) {
    table += `${String(pdf.length).padStart(10, '0')} 00000 n \n`;
    pdf += `${at + 1} 0 obj\n${object}\nendobj\n`;
  }
  return Buffer.from(
    `${pdf}${table}trailer\n<< /Size ${objects.length + 1} /Root 1 0 R >>\nstartxref\n${pdf.length}\n%%EOF\n`,
  );
}
