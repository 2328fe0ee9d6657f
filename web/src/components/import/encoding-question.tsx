import { markedWords, type Sample } from '../../rules/encodings';
import { Card, Note } from '../../ui/layout';
import type { Encodings } from './use-encodings';

type Props = {
  encodings: Encodings;
  disabled?: boolean;
  /** Called after a choice. */
  onChosen?: () => void;
  /** Called when the person takes a choice back. */
  onReopened?: () => void;
};

/** Shows a file's own lines in each encoding that it may be in. One click answers for all such files. */
export function EncodingQuestion({ encodings, disabled, onChosen, onReopened }: Props) {
  const { asked, answered, samples } = encodings;
  function choose(sample: Sample) {
    encodings.choose(sample);
    onChosen?.();
  }
  function askAgain() {
    encodings.askAgain();
    onReopened?.();
  }
  if (asked.length === 0 && answered.length === 0) return null;
  if (asked.length === 0)
    return (
      <Note>
        <span class="grow">
          {answered.map(({ file, chosen }) => `${file.name} is read as ${chosen!.label}.`).join(' ')}
        </span>
        <button type="button" disabled={disabled} onClick={askAgain}>
          Choose again
        </button>
      </Note>
    );
  return (
    <Card title="Which of these looks right?">
      <p>
        {asked.map(({ file }) => file.name).join(', ')} {asked.length > 1 ? 'do' : 'does'} not say how accents and other
        special characters are stored. Choose the lines in which they are right.
      </p>
      <div class="encodings">
        {samples.map((sample) => (
          <button key={sample.name} type="button" disabled={disabled} onClick={() => choose(sample)}>
            <strong>{sample.label}</strong>
            {sample.lines.map((line) => (
              <span>{markedWords(line).map(({ text, isMarked }) => (isMarked ? <mark>{text}</mark> : text))}</span>
            ))}
          </button>
        ))}
      </div>
      <details>
        <summary>None looks right</summary>
        <div class="stack tight">
          <p>
            {asked.length > 1 && 'The files may differ, so choose them one at a time. '}
            Export the file again as UTF-8. In Excel, save it as a workbook, or as “CSV UTF-8”.
          </p>
          {asked.map(({ file, message }) => (
            <small>
              {file.name}: {message}
            </small>
          ))}
        </div>
      </details>
    </Card>
  );
}
