import { useProject } from '../../../api/context';
import { Download } from '../../../ui/controls';
import type { ViewProps } from '../syntheses/kind';
import { studiesText } from '../wording';
import { EXPORTS } from './inputs';
import { scriptOf } from './run';

const columnList = (columns: string[]) => (
  <dd class="column-names">
    {columns.map((column) => (
      <code>{column}</code>
    ))}
  </dd>
);

export function DataTab({ result }: Pick<ViewProps, 'result'>) {
  const { api, link } = useProject();
  const { id, definition } = result.synthesis;
  const script = scriptOf(definition);
  return (
    <ul class="list">
      {result.script!.inputs.map(({ name, problem, studyCount, columns, readColumns }) => {
        const input = script.inputs.find((each) => each.name === name);
        const path = `read/${name}.csv`;
        const unread = columns.filter((column) => !readColumns.includes(column));
        const source = input && [EXPORTS[input.export], input.outcome].filter(Boolean).join(': ');
        return (
          <li key={name} class="stack tight">
            <div class="row">
              <h3>{name}</h3>
              <span class="grow muted">
                {input?.analysisId ? <a href={link('analyses', input.analysisId)}>{source}</a> : source}
                {!problem && ` · ${studiesText(studyCount)} today`}
              </span>
              {script.run?.files.some((file) => file.path === path) && (
                <Download
                  name={`${name}.csv`}
                  load={() => api.file('/syntheses/{synthesis}/file', { synthesis: id }, { path })}
                >
                  Download what it read
                </Download>
              )}
            </div>
            <dl class="analysis-facts">
              {readColumns.length > 0 && <dt>Read</dt>}
              {readColumns.length > 0 && columnList(readColumns)}
              {unread.length > 0 && <dt>{readColumns.length > 0 ? 'Not read' : 'Columns'}</dt>}
              {unread.length > 0 && columnList(unread)}
            </dl>
          </li>
        );
      })}
    </ul>
  );
}
