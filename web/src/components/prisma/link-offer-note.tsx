import { useProject } from '../../api/context';
import { titleOf } from '../../rules/format';
import { Note } from '../../ui/layout';
import { useLinkOffers } from './use-link-offers';

/** In a form: other reports name the same registration as this study, and are not linked to it. */
export function LinkOfferNote({ study }: { study: string }) {
  const { link, hasRole } = useProject();
  const isOwn = ({ id, mainReportId }: { id: string; mainReportId: string | null }) => (mainReportId ?? id) === study;
  const offer = useLinkOffers().value?.items.find(({ reports }) => reports.some(isOwn));
  if (!offer) return null;
  return (
    <Note tone="warn">
      <div class="grow">
        <p>This trial, {offer.registration}, is also named by:</p>
        <ul>
          {offer.reports
            .filter((report) => !isOwn(report))
            .map((report) => (
              <li key={report.id}>
                <a href={link('studies', report.id)}>{titleOf(report)}</a> {report.year}
              </li>
            ))}
        </ul>
        <p>
          Reports of one study are extracted once.{' '}
          {hasRole('admin') ? (
            <a href={`${link('duplicates')}?show=reports`}>Link them first</a>
          ) : (
            'Ask an administrator to link them.'
          )}
        </p>
      </div>
    </Note>
  );
}
