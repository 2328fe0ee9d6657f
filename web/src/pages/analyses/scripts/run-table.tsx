import type { Schemas } from '@evidenced/client';

/** An interval in brackets moves to the next line as a whole. */
function cellOf(text: string) {
  const [, estimate, interval] = /^(\S+) ([([].{1,30}[)\]])$/.exec(text) ?? [];
  if (!interval) return text;
  return (
    <>
      {estimate} <span class="interval">{interval}</span>
    </>
  );
}

export function RunTable({ table: { name, headings, rows } }: { table: Schemas['RunTable'] }) {
  return (
    <div class="scroll" tabIndex={0} role="group" aria-label={name}>
      <table>
        <thead>
          <tr>{headings.map((heading) => (heading ? <th scope="col">{heading}</th> : <td />))}</tr>
        </thead>
        <tbody>
          {rows.map(({ cells }) => (
            <tr>
              {cells.map((cell) => (
                <td>{cellOf(cell)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
