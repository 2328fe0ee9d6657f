import { CountEditor } from '../counts/count-editor';
import { CountView } from '../counts/count-view';
import { ThemesEditor } from '../themes/themes-editor';
import { ThemesView } from '../themes/themes-view';
import { OutsideEditor } from '../outside/outside-editor';
import { OutsideView } from '../outside/outside-view';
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
    member: 'outside',
    label: 'Outside result',
    action: 'Add an outside result',
    hint: 'What another program computes from an export, such as a network meta-analysis.',
    Editor: OutsideEditor,
    View: OutsideView,
  },
];

export const kindOf = (definition: Definition) => KINDS.find(({ member }) => definition[member]);
