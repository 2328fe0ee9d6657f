/* The fixed sentences of the reader's page. They are written into HTML as they are, so they contain no < or &. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_PAGE_NOTICES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_PAGE_NOTICES_H

/* Above the results. A lead is printed in bold. */
#define EVD_NOTICE_RETRACTED_LEAD  "This review includes retracted work:"
#define EVD_NOTICE_CONCERN_LEAD    "This review includes work with an expression of concern:"
#define EVD_NOTICE_MARKED_LATER    "(marked after this version was saved)"
#define EVD_NOTICE_NOT_ADJUSTED    "No result was adjusted for it."
#define EVD_NOTICE_UNFINISHED_LEAD "This review is not finished."
#define EVD_NOTICE_UNFINISHED      "Some of its work or checks were still open, so its results may change."
#define EVD_NOTICE_RECOMPUTED_LEAD "These results were recomputed."
#define EVD_NOTICE_RECOMPUTED                                                                                          \
    "Only this version's flow diagram was stored. The rest comes from the data of that time and the software named "   \
    "below, and may differ from what was published."
#define EVD_NOTICE_HAZARDS_LEAD "A later release corrected an error that may affect this version."
#define EVD_NOTICE_HAZARDS                                                                                                \
    "It is shown as evidenced 0.6 saved it. That release could reverse the “Favours” labels and the conclusion of a " \
    "hazard ratio, and so call a benefit harmful. The estimates are not affected. A ratio below 1 means that the "        \
    "event, such as death, was less frequent with the intervention."
#define EVD_NOTICE_CALCULATED_LATER "This was calculated from the version's data after it was saved."
#define EVD_NOTICE_OUTDATED_RATING  "The rating of certainty is outdated: the result has changed since it was rated."

/* With the numbers and their sources. */
#define EVD_NOTICE_SOURCES                                                                                             \
    "Each entry has the final numbers that were extracted from a study, and under them what the analysis made of "     \
    "them. A number has no quote if it was imported from a file, or entered without one. Estimates and weights are "   \
    "calculated. A page is counted from the start of the PDF, and may differ from the printed page number."
#define EVD_NOTICE_SEVERAL_REPORTS "A page number may refer to any of these reports."
#define EVD_NOTICE_FROM_CHART      "Read from a chart."
#define EVD_NOTICE_CHANGES         "These are changes from baseline."
#define EVD_NOTICE_REVERSED        "Its scale runs the other way, so the estimate's sign is reversed."

#endif
