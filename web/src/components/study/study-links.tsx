type Identifiers = { doi?: string | null; pmid?: string | null; url?: string | null };

/** Where the paper can be found. */
export function StudyLinks({ study: { doi, pmid, url } }: { study: Identifiers }) {
  const links = [
    [`DOI ${doi}`, doi && `https://doi.org/${doi.split('/').map(encodeURIComponent).join('/')}`],
    [`PubMed ${pmid}`, pmid && `https://pubmed.ncbi.nlm.nih.gov/${encodeURIComponent(pmid)}/`],
    ['Full text', /^https?:\/\//i.test(url ?? '') ? url : null],
  ];
  return (
    <>
      {links.map(
        ([label, href]) =>
          href && (
            <a href={href} target="_blank" rel="noreferrer">
              {label}
            </a>
          ),
      )}
    </>
  );
}
