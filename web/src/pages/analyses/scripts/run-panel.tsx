// The run's state, beside the way to the next run.
import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { count } from '../../../rules/format';
import { Button } from '../../../ui/controls';
import { Icon } from '../../../ui/icon';
import type { ViewProps } from '../syntheses/kind';
import { FolderDownload } from './folder-download';
import { OutputDrop } from './output-drop';
import { changedStudyCount, scriptOf, scriptPaths, withRun, type Run, type Script } from './run';
import { StudyChanges } from './study-changes';
import { uploadCopies } from './transfer';
import { TypedDialog } from './typed-dialog';

function outdatedTitle(run: Run): string {
  const changed = changedStudyCount(run);
  const subject = changed === 0 ? 'its data have' : changed === 1 ? 'one study has' : `${changed} studies have`;
  const reading = `the script read ${changed === 1 ? 'it' : 'them'}`;
  return `Outdated: ${subject} changed since ${run.typed ? 'the result was computed' : reading}`;
}

function scriptName(script: Script): string {
  const [first, ...others] = scriptPaths(script).map((path) => path.slice('scripts/'.length));
  if (others.length > 0) return 'your scripts';
  return first ?? (script.starter === 'python' ? 'analysis.py' : 'analysis.R');
}

export function RunPanel({ ratingCount, ...props }: ViewProps & { ratingCount: number }) {
  const { result, update } = props;
  const { api, archived } = useProject();
  const [isTyping, setTyping] = useState(false);
  const { id, definition } = result.synthesis;
  const run = result.script!;
  const isOutdated = run.hasRun && run.outdated;
  const problems = run.inputs.filter(({ problem }) => problem);

  /** Records that the result is of the data that this page shows. */
  async function markCurrent() {
    const { outside, script } = definition;
    if (outside) {
      const { id: dataId, asOf } = result.outside!.data!;
      return update({ ...definition, outside: { ...outside, source: { ...outside.source, dataId, asOf } } });
    }
    const kept = script!.run!.files.filter(({ path }) => !path.startsWith('read/'));
    return update(withRun(definition, [...kept, ...(await uploadCopies(api, id, run.asOf))]));
  }

  const title = !run.hasRun ? 'There is no run yet' : isOutdated ? outdatedTitle(run) : 'Up to date';
  const ratings = ratingCount > 0 ? ` and its ${ratingCount === 1 ? 'rating' : count(ratingCount, 'rating')}` : '';
  return (
    <div class={`run-panel ${isOutdated || problems.length > 0 ? 'warn' : ''}`}>
      <div class="run-state" role="status">
        <Icon name={isOutdated ? 'warning' : run.hasRun ? 'check' : 'gap'} />
        <strong>{title}</strong>
        {problems.map(({ name, problem }) => (
          <p key={name}>
            <code>{name}</code>: {problem}
          </p>
        ))}
        {!run.hasRun && (
          <p>
            Download the folder and unzip it. For R, open <code>analysis.Rproj</code> in RStudio. The script writes the
            folder <b>output</b>, with its values, tables and figures.
          </p>
        )}
        {run.hasRun && !isOutdated && (
          <p>The data that it read have not changed. If they do, this page names the studies.</p>
        )}
        {isOutdated && <StudyChanges inputs={run.inputs} />}
        {isOutdated && <p>The paper marks this result{ratings} as outdated.</p>}
        {!archived && (!run.hasRun || run.typed) && (
          <div class="row tight">
            <Button onClick={() => setTyping(true)}>
              {run.hasRun ? 'Edit the typed result' : 'Type a result instead'}
            </Button>
            {isOutdated && problems.length === 0 && (
              <Button confirm="Have you computed this result from today’s data?" onClick={markCurrent}>
                Mark as up to date
              </Button>
            )}
          </div>
        )}
      </div>
      <div class="stack tight run-steps">
        <div class="row">
          <FolderDownload synthesis={result.synthesis} kind={isOutdated || !run.hasRun ? 'primary' : undefined}>
            <Icon name="download" /> Download the folder
          </FolderDownload>
          <small>
            It has today’s data. <br />
            Run <code>{scriptName(scriptOf(definition))}</code> in it.
          </small>
        </div>
        {!archived && <OutputDrop {...props} />}
      </div>
      {isTyping && <TypedDialog {...props} onClose={() => setTyping(false)} />}
    </div>
  );
}
