// Which part of the guide explains a page. Pure.

/** The guide's files without `.html`, each with the first segments of its pages' paths. */
export const TOPICS: Record<string, string[]> = {
  'index#create-the-project': ['new'],
  'index#invite-your-team': ['team', 'join'],
  'index#sign-in-again': ['account'],
  'starting-from-data': ['start'],
  'starting-from-data#the-import-report': ['import-report'],
  protocol: ['protocol'],
  searches: ['import'],
  'searches#duplicates': ['duplicates'],
  'starting-from-data#moving-in': ['move-in'],
  'api-workflow#bulk-updates': ['update'],
  screening: ['screening', 'next', 'screen', 'screen-list'],
  'screening#before-the-first-vote': ['start-screening'],
  'screening#changing-an-earlier-vote': ['votes', 'my-votes'],
  'screening#when-the-votes-differ': ['conflicts', 'adjudicate'],
  'screening#can-you-stop': ['stopping'],
  'screening#a-second-reading-by-a-model': ['second-reading', 'second-look'],
  'searches#adding-pdfs': ['full-texts'],
  'searches#finding-studies': ['studies', 'included'],
  forms: ['forms'],
  extraction: ['extraction', 'extract', 'my-forms'],
  'extraction#comparing-extractions': ['comparisons', 'reconcile'],
  analyses: ['analyses'],
  'analyses#checking-and-correcting-a-number': ['sources'],
  'analyses#grouping-arms-outcomes-and-times': ['arms', 'outcomes', 'times'],
  'without-pooling': ['syntheses'],
  'summary-of-findings': ['findings'],
  'manuscript#the-prisma-diagram': ['prisma', 'steps'],
  'manuscript#checks': ['checks'],
  'manuscript#exports': ['exports'],
  manuscript: ['manuscript'],
  'updating-a-review': ['versions'],
  'updating-a-review#retractions': ['retractions'],
  'leading-a-review': ['inbox', 'settings'],
  'leading-a-review#stages': ['stages', 'new-stage'],
  'leading-a-review#conflicts-and-agreement': ['agreement'],
  'leading-a-review#queries': ['queries'],
  'leading-a-review#completing-a-stage': ['changes'],
  'leading-a-review#the-audit-log': ['audit'],
  'operating-people#managing-accounts': ['server'],
};

export const guideAddress = (topic: string): string => `guide/${topic.replace(/#|$/, '.html$&')}`;

/** `path` is the console's, such as `/projects/ID/studies`. Other pages get the guide's first page. */
export function guideFor(path: string): string {
  const [, page = ''] = path.replace(/^\/projects\/[^/]+/, '').split('/');
  return guideAddress(Object.keys(TOPICS).find((topic) => TOPICS[topic]!.includes(page)) ?? 'index');
}
