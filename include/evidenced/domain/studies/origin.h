/* Studies that came with the import of their project. Pure. */
#ifndef EVIDENCED_DOMAIN_STUDIES_ORIGIN_H
#define EVIDENCED_DOMAIN_STUDIES_ORIGIN_H

#include "evidenced/records/dictionary.h"

/* The name that an import gives an outcome that its file does not name. A manuscript asks for a better one. */
#define EVD_UNNAMED_OUTCOME "Unnamed outcome"

/** Did the study come with its project, and has nobody voted on it or overruled the file since? */
bool evd_study_is_as_imported(const struct evd_study *study);

/**
 * Why a study is Excluded under a profile, as PRISMA counts it: the imported file's reason, or else that of
 * evd_screening_reason_label, which describes `versions`. Empty if none was given.
 */
struct evd_text evd_study_exclusion_reason(const struct evd_study *study, const struct evd_profile *profile,
                                           const struct evd_profile_version *const *versions);

/** Did its file give only a name, such as "Lund 2020", which therefore stands in for the title? */
bool evd_study_has_only_name(const struct evd_study *study);

#endif
