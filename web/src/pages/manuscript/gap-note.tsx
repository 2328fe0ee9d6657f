import { gapsOf, listsFindings, sectionsOf, type Parts } from '../../components/manuscript/model';
import { count } from '../../rules/format';
import { Note } from '../../ui/layout';

export function GapNote({ parts }: { parts: Parts }) {
  const gaps = sectionsOf(parts).flatMap(gapsOf);
  const own = gaps.filter(({ place }) => place === 'authors').length;
  const open = gaps.length - own;
  const hasFindings = sectionsOf(parts).some(listsFindings);
  const sentences = [
    open > 0
      ? `${count(open, 'highlighted gap')} can be filled here. Each links to its page.`
      : 'The records leave no gap to fill here.',
    own > 0 &&
      `${count(own, open > 0 ? 'more is' : 'highlighted part is', open > 0 ? 'more are' : 'highlighted parts are')} yours to write in the file.`,
    hasFindings && '“To fix before submission” lists what the checks found.',
  ];
  return <Note tone={open > 0 || hasFindings ? 'warn' : 'good'}>{sentences.filter(Boolean).join(' ')}</Note>;
}
