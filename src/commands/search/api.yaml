queries:
  q: A study id, custom id, DOI, PMID or OpenAlex id, or whole words of the title, authors, keywords and abstract. Without it the list is empty.

operations:
  SearchStudies:
    tag: Studies
    summary: Find studies
    description: |
      Lists the studies with that identifier, then those with all the words. Case, accents and punctuation of words are ignored.
      A page may be short or empty and still have a `next`.
    response: {items: [{id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, title: Aspirin after stroke, year: 2019}], next: null, indexing: false}

types:
  search_hit:
    description: A study that matches.
    members: {removed: The study was removed or merged. Only an identifier finds it., mergedInto: The study that it was merged into., retracted: Its record says that it was retracted.}
  search_page:
    description: One page of search results.
    members: {indexing: "The word index is catching up, so some matches may be missing."}
