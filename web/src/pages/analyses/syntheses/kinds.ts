import { CountEditor } from '../counts/count-editor';
import { CountView } from '../counts/count-view';
import { ThemesEditor } from '../themes/themes-editor';
import { ThemesView } from '../themes/themes-view';
import { ScriptEditor } from '../scripts/script-editor';
import { ScriptView } from '../scripts/script-view';
import type { Definition, Kind } from './kind';

export const KINDS: Kind[] = [
  {
    member: 'counts',
    label: 'Count',
    action: 'Count the studies',
    hint: 'By one or two questions, as a table, bars or an evidence map.',
    Editor: CountEditor,
    View: CountView,
  },
  {
    member: 'themes',
    label: 'Themes',
    action: 'Group findings into themes',
    hint: 'For findings in words. Each theme has your text, its studies and their quotes.',
    Editor: ThemesEditor,
    View: ThemesView,
  },
  {
    member: 'script',
    label: 'Your own script',
    action: 'Use your own script',
    hint: 'Any method in R or Python, such as a network meta-analysis, or a result from another program.',
    Editor: ScriptEditor,
    View: ScriptView,
  },
];

/** An outside result of an earlier release is shown as a script's run. */
export const isScript = ({ script, outside }: Definition) => Boolean(script ?? outside);

export const kindOf = (definition: Definition) =>
  KINDS.find(({ member }) => (member === 'script' ? isScript(definition) : definition[member]));
