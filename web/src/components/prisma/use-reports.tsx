// The main report of a study, its protocols, abstracts and follow-ups, and the means to change them.
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { Button } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { confirmLeaving } from '../plots/confirm-leaving';
import { hasFinalAnswers } from '../plots/plots';
import { LinkDialog } from './link-dialog';
import { linkReport } from './link-report';

const CHANGE_MAIN =
  'Extract the study on this report? Answers on the present main report are kept, but no longer count.';

export function useReports(study: string, enabled = true) {
  const { api, hasRole, archived } = useProject();
  const reports = useGet('/studies/{study}/reports', { study }, undefined, { enabled });
  const [isLinking, setLinking] = useState(false);
  const items = (enabled && reports.value?.items) || [];
  const main = items[0]?.id ?? study;
  async function linkTo(mainReportId: string, report: string) {
    // If the main report has no final answers, the daemon refuses a link that would change a plot.
    const mayChangePlots = await hasFinalAnswers(api, mainReportId);
    if (mayChangePlots && !(await confirmLeaving(api, report, 'Link this report to another?'))) return;
    if (await linkReport(api, { study: report, mainReportId })) setLinking(false);
  }
  const unlink = (report: string) => api.post('/studies/{study}/unlink', { study: report }, { mainReportId: main });
  return {
    reports,
    items,
    main,
    mayChange: enabled && hasRole('admin') && !archived,
    startLinking: () => setLinking(true),
    /** For a report other than the main one. */
    buttonsOf: (report: string) => (
      <>
        <Button confirm={CHANGE_MAIN} onClick={() => linkTo(report, main)}>
          Make main
        </Button>
        <Button onClick={() => unlink(report)}>Unlink</Button>
      </>
    ),
    warning: items.length > 1 && items.some((report) => report.shouldBeMain) && (
      <Note tone="warn">
        The main report is not included, so nobody extracts this study. Make an included report the main one.
      </Note>
    ),
    dialog: isLinking && (
      <LinkDialog
        linked={[study, ...items.map(({ id }) => id)]}
        onLink={(report) => linkTo(main, report)}
        onClose={() => setLinking(false)}
      />
    ),
  };
}
