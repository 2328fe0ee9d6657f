import { useLocation } from 'wouter-preact';
import { guideFor } from '../rules/guide';

/** The part of the guide about the current page. It opens in another tab, so that the work stays on the screen. */
export function GuideLink({ children }: { children: string }) {
  const [path] = useLocation();
  return (
    <a href={guideFor(path)} target="_blank" rel="noreferrer" title="Opens in a new tab">
      {children}
    </a>
  );
}
