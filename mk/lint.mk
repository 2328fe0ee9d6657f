# Linters, at zero findings. They check every source file that tools/lint/exempt does not list.

.PHONY: lint lint-tidy lint-cppcheck lint-eslint lint-prettier lint-shellcheck format-web analyze lint-clang-analyzer lint-analyzer

# lint: clang-tidy, cppcheck, eslint, Prettier and shellcheck
lint: lint-tidy lint-cppcheck lint-eslint lint-prettier lint-shellcheck

# analyze: the path-sensitive analyzers of clang and gcc (slow)
analyze: lint-clang-analyzer lint-analyzer

# The linters see the test build: it is the shipped code plus the crash points.
LINT          = $(BUILD)/lint
LINT_EXEMPT  := $(file <tools/lint/exempt)
LINT_TESTS   := $(filter-out $(strip $(LINT_EXEMPT)),$(wildcard tools/*.c) $(call files-in,tests,*.[ch]))
PRODUCT_SRCS  = $(LIB_SRCS) $(CTL_SRCS) src/main.c src/ctl.c
LINT_SRCS     = $(PRODUCT_SRCS) $(filter %.c,$(LINT_TESTS))
LINT_FLAGS    = $(CPPFLAGS) -DEVD_TEST=1 -std=gnu23 $(LIBRARY_CFLAGS)
LINT_HEADERS  = (include/evidenced|src)/$(subst $() ,,$(addprefix |/,$(notdir $(filter %.h,$(LINT_TESTS)))))
ANALYZED_SRCS = $(filter src/base/% src/domain/% src/synthesis/domain/% src/records/% src/migrations/readers/% src/synthesis/migrations/readers/%,$(LIB_SRCS))

# $(call tidy,CHECKS TO LEAVE OUT,FLAGS) checks the files on its input. The cache spares those that have not changed.
tidy = TIDY_HEADERS='$(LINT_HEADERS)' TIDY_VERSION="$$(clang-tidy-22 --version | grep version)" \
       xargs -P $(JOBS) -I{} tools/tidy '$(CACHE)/tidy' '$1' {} '$(CC)' $2 $(LINT_FLAGS)

lint-tidy: $(GENERATED)
	@awk -v into=$(LINT)/units -f tools/units.awk $(filter-out $(XLSX_SRC) $(JPEG_SRC),$(LINT_SRCS)) >$(BUILD)/lint-units
	@$(call tidy,-clang-analyzer-*) <$(BUILD)/lint-units
	@echo $(XLSX_SRC) | $(call tidy,-clang-analyzer-*,$(XLSX_FLAGS))
	@echo $(JPEG_SRC) | $(call tidy,-clang-analyzer-*,$(JPEG_FLAGS))

# One source at a time: in a unit the analyzer would follow calls into the other sources, and give up on a path sooner.
ONLY_ANALYZER = -bugprone-*,-performance-*,-portability-*
lint-clang-analyzer: $(GENERATED)
	@printf '%s\n' $(filter-out $(XLSX_SRC) $(JPEG_SRC),$(PRODUCT_SRCS)) | $(call tidy,$(ONLY_ANALYZER))
	@echo $(XLSX_SRC) | $(call tidy,$(ONLY_ANALYZER),$(XLSX_FLAGS))
	@echo $(JPEG_SRC) | $(call tidy,$(ONLY_ANALYZER),$(JPEG_FLAGS))

# In the recipe, so that a finding fails this stage and not the build.
lint-analyzer: $(GENERATED)
	@$(MAKE) -k -j $(JOBS) --no-print-directory $(ANALYZED_SRCS:%.c=$(LINT)/analyzer/%.o)

# When GCC splits a returned struct into its members, the analyzer takes them for uninitialized.
$(LINT)/analyzer/%.o: %.c mk/lint.mk | $(GENERATED)
	@mkdir -p $(@D)
	@echo '  ANALYZE $<'
	@$(CC) -O2 -Werror -fanalyzer -fno-tree-sra $(LINT_FLAGS) -MMD -MP -c -o $@ $<

-include $(wildcard $(ANALYZED_SRCS:%.c=$(LINT)/analyzer/%.d))

lint-cppcheck:
	@mkdir -p $(LINT)/cppcheck
	@echo '  CPPCHECK'
	@cppcheck --quiet -j $(JOBS) --cppcheck-build-dir=$(LINT)/cppcheck --error-exitcode=1 --std=c11 --library=posix,bsd \
	    --enable=warning,performance,portability --inline-suppr --suppressions-list=tools/cppcheck.suppressions \
	    $(patsubst %,'--suppress=*:%',$(filter %.h,$(strip $(LINT_EXEMPT)))) --include=tools/lint/check-macros.h \
	    -D_GNU_SOURCE -DEVD_TEST=1 -DEVD_VERSION='"$(VERSION)"' -Iinclude -Isrc $(LINT_SRCS)

lint-eslint: $(NPM_PACKAGES)
	@echo '  ESLINT'
	@$(if-web-changed) node_modules/.bin/eslint --config tools/lint/eslint.config.mjs --max-warnings 0 .

PRETTIER      = node_modules/.bin/prettier --log-level warn --config web/.prettierrc.json
PRETTIER_SRCS = web examples/review tools/reference $(filter-out $(strip $(LINT_EXEMPT)),$(sort $(shell find tests -name '*.ts' -o -name '*.tsx')))

lint-prettier: $(NPM_PACKAGES)
	@echo '  PRETTIER'
	@$(if-web-changed) $(PRETTIER) --check $(PRETTIER_SRCS) || { echo 'run: make format-web' >&2; exit 1; }

# format-web: format the console and the TypeScript tests in place; part of make format
format: format-web
format-web: $(NPM_PACKAGES)
	@$(PRETTIER) --write $(PRETTIER_SRCS)

# A script is a file whose first line names a shell.
SCRIPTS = $(shell find .ci api bin debian deploy examples mk systemd tests tools -name node_modules -prune -o -type f -exec \
                      awk '/^.!.*[\/ ](ba)?sh( |$$)/ { print FILENAME } { nextfile }' {} +)

lint-shellcheck:
	@echo '  SHELLCHECK'
	@shellcheck $(filter-out $(strip $(LINT_EXEMPT)),$(SCRIPTS))
