/* The routes that export what the reviewers did. */
#include "export/answers/export.h"
#include "export/stream/route.h"
#include "export/stream/withheld.h"
#include "export/studies/studies.h"

#define STUDIES    &evd_parameter_as_of, &evd_parameter_ids_only
#define WORK       STUDIES, &evd_parameter_omit_hidden
#define SESSIONS   &evd_parameter_gold, WORK, &evd_parameter_names
#define REFERENCES &evd_parameter_as_of, &all_fields

static const struct evd_parameter all_fields = {
    .name = "allFields",
    .kind = EVD_PARAMETER_FLAG,
    .why_not_false = "Every field is always there, because a retraction would otherwise be missing."};

EXPORT(answers_csv, "ExportAnswersCsv", FORM("answers.csv"), answers, CSV(SESSIONS, &evd_parameter_readable));
EXPORT(answers_xlsx, "ExportAnswersXlsx", FORM("answers.xlsx"), answers, XLSX(SESSIONS, &evd_parameter_readable));
EXPORT(answers_long, "ExportAnswersLong", FORM("answers-long.csv"), answers_long, CSV(SESSIONS));
EXPORT(answers_ndjson, "ExportAnswersNdjson", FORM("answers.ndjson"), answers_ndjson,
       .content_type = EVD_EXPORT_NDJSON_TYPE, .query = EVD_QUERY(SESSIONS), .answer = &evd_type_export_record);
EXPORT(series_csv, "ExportSeriesCsv", FORM("series.csv"), series, CSV(SESSIONS, &evd_parameter_readable));
EXPORT(series_xlsx, "ExportSeriesXlsx", FORM("series.xlsx"), series, XLSX(SESSIONS, &evd_parameter_readable));
EXPORT(quotes, "ExportQuotes", FORM("quotes.csv"), quotes, CSV(SESSIONS));
EXPORT(manifest, "ExportManifest", FORM("manifest.json"), form_manifest, .query = EVD_QUERY(TEXT, SESSIONS),
       .answer = &evd_type_export_manifest);
EXPORT(references_csv, "ExportReferencesCsv", "exports/references.csv", references, CSV(REFERENCES));
EXPORT(references_xlsx, "ExportReferencesXlsx", "exports/references.xlsx", references, XLSX(REFERENCES));
EXPORT(references_ris, "ExportReferencesRis", "exports/references.ris", references_ris,
       .content_type = EVD_EXPORT_RIS_TYPE, .query = EVD_QUERY(&evd_parameter_bom, &evd_parameter_as_of));
EXPORT(studies, "ExportStudies", "exports/studies.csv", studies, CSV(STUDIES));
EXPORT(study_sources, "ExportStudySources", "exports/study-sources.csv", study_sources, CSV(&evd_parameter_ids_only));
EXPORT(readings, "ExportReadings", "exports/readings.csv", readings, CSV(&evd_parameter_ids_only));
EXPORT(decisions, "ExportDecisions", "exports/decisions.csv", decisions,
       CSV(WORK, &evd_parameter_names, &evd_parameter_unsure, &evd_parameter_readable, &evd_parameter_exposure));
EXPORT(exclusion_quotes, "ExportExclusionQuotes", "exports/exclusion-quotes.csv", exclusion_quotes,
       CSV(WORK, &evd_parameter_names));
EXPORT(outcomes, "ExportOutcomes", "exports/outcomes.csv", outcomes, CSV(WORK));
EXPORT(screening, "ExportScreening", "exports/screening.csv", screening, CSV(STUDIES, &evd_parameter_readable));
EXPORT(review, "ExportReview", "exports/review.zip", archive, .content_type = "application/zip",
       .query = EVD_QUERY(TEXT, &evd_parameter_as_of, &evd_parameter_names, &evd_parameter_files,
                          &evd_parameter_omit_hidden));
