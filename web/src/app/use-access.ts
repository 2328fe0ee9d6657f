// What takes a project off the screen: its person was signed out, or is no longer a member.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { doubtMembership, membershipListeners, sessionListeners, whySignedOut } from '../api/access';
import type { ProjectApi } from '../api/project-api';
import { forgetReads, useRead } from '../api/query';
import { useRedraw } from '../ui/hooks';
import { PROJECT, readProject } from './first-reads';
import { keepTypedText } from './typed-text';

// A hidden tab does not poll. When told, it checks for itself, because it may be another person's.
const lostProjects = new BroadcastChannel('evidenced:lost-project');
lostProjects.onmessage = ({ data }: MessageEvent<string>) => doubtMembership(data);

/** Why the person is signed out, or null. */
export function useSignedOut(): Error | null {
  const redraw = useRedraw();
  const cause = whySignedOut();
  useLayoutEffect(() => {
    function onChange() {
      keepTypedText();
      redraw();
    }
    sessionListeners.add(onChange);
    return () => sessionListeners.delete(onChange);
  }, []);
  useLayoutEffect(() => void (cause && forgetReads(() => true)), [cause]);
  return cause;
}

/** The project, or null for somebody who is no member. `isLost`: this tab has shown it before. */
export function useProjectRead(api: ProjectApi) {
  const { project } = api;
  const wasShown = useRef(false);
  async function read() {
    const view = await readProject(api);
    if (!view && wasShown.current) keepTypedText();
    return view;
  }
  const loading = useRead(PROJECT, read, { project });
  wasShown.current ||= Boolean(loading.value);
  const isLost = wasShown.current && loading.value === null;

  useLayoutEffect(() => {
    const onDoubt = (doubted: string) => void (doubted === project && !isLost && loading.reload());
    membershipListeners.add(onDoubt);
    return () => membershipListeners.delete(onDoubt);
  }, [project, isLost]);
  useLayoutEffect(() => {
    if (!isLost) return;
    forgetReads(([owner, name]) => owner === project && name !== PROJECT[0]);
    lostProjects.postMessage(project);
  }, [isLost]);
  return { ...loading, isLost };
}
