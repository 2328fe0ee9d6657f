# The web console. Building it needs npm; the daemon builds and runs without it.

CONSOLE       = web/dist
CONSOLE_CHECK = $(BUILD)/console
CONSOLE_SRCS  = $(wildcard web/chunks.ts web/public/* web/src/*/*.* web/src/*/*/*.* web/src/*/*/*/*.* api/client/src/*.ts api/client/src/*/*.ts)
EXAMPLE_STORY = tests/console/example.test.ts
CONSOLE_TESTS = $(filter-out $(EXAMPLE_STORY),$(wildcard tests/console/*.test.ts))
MAIN_STORY    = tests/console/review.test.ts
ESBUILD       = node_modules/.bin/esbuild --bundle --format=esm --log-level=warning --alias:@evidenced/client=./api/client/src/index.ts \
                --alias:@evidenced/vocabulary=./$(VOCABULARY)
# As named in docs/guide/README.md.
BROWSERS      = chrome125,edge125,firefox128,safari18
PDFJS         = node_modules/pdfjs-dist
PDFJS_LICENSES = $(addprefix pdfjs-dist/,cmaps/LICENSE standard_fonts/LICENSE_FOXIT wasm/LICENSE_*JBIG2 wasm/LICENSE_*OPENJPEG)

.PHONY: console console-if-possible console-types check-example check-console check-console-full check-console-firefox check-caddy guide-pictures

## make console         build the web console into web/dist
console: $(CONSOLE)/index.html $(CONSOLE)/guide/guide.css

MEASURES       = web/src/rules/effect-measures.ts
PRINT_MEASURES = tools/measures src/records/names.def include/evidenced/synthesis/domain/results/effect_measures.def
.PHONY: measures measures-check

# measures: write the console's table of effect measures from the daemon's
measures:
	@$(PRINT_MEASURES) >$(MEASURES)

measures-check:
	@$(PRINT_MEASURES) | cmp -s - $(MEASURES) || { echo '$(MEASURES) is out of date: run make measures'; exit 1; }

# A release archive has no .git and comes with the console built.
CONSOLE_PREBUILT = $(if $(wildcard .git),,$(wildcard $(CONSOLE)/index.html))
BUILDS_CONSOLE   = $(if $(CONSOLE_PREBUILT),,$(shell command -v $(NPM)))
console-if-possible: $(if $(BUILDS_CONSOLE),console)
	@test -e $(CONSOLE)/index.html || echo 'Continuing without the web console, which needs npm to build.' >&2

# A classic script: the sandboxed page could load a module only through CORS.
$(CONSOLE)/reference.js: $(wildcard web/src/pages/api-reference/*) api/openapi-3.0.json $(NPM_PACKAGES)
	@$(ESBUILD) --format=iife --minify --target=$(BROWSERS) --alias:@evidenced/openapi=./api/openapi-3.0.json --outfile=$@ \
	    web/src/pages/api-reference/main.ts

# The folders are listed too, so that a deleted page leaves the guide.
GUIDE_FOLDERS = docs/guide docs/api docs/methods docs/operating
$(CONSOLE)/guide/guide.css: $(GUIDE_FOLDERS) web/src/app/tokens.css $(wildcard web/guide/* $(GUIDE_FOLDERS:%=%/*)) $(NPM_PACKAGES)
	@echo '  GEN $(@D)'
	@rm -rf $(@D) && mkdir -p $(@D)
	@$(ESBUILD) --platform=node --outfile=$(BUILD)/guide/build.mjs web/guide/build.ts
	@$(NODE) $(BUILD)/guide/build.mjs docs $(@D)
	@$(ESBUILD) --target=$(BROWSERS) --outfile=$@ web/guide/guide.css

$(CONSOLE)/index.html: $(CONSOLE)/reference.js $(CONSOLE_SRCS) $(VOCABULARY) web/tsconfig.json $(NPM_PACKAGES)
	@echo '  ESBUILD web'
	@rm -rf $(@D)/chunks
	@$(ESBUILD) --minify --target=$(BROWSERS) --splitting --outdir=$(@D)/chunks '--entry-names=[name]-[hash]' \
	    --metafile=$(BUILD)/chunks/meta.json web/src/app/main.tsx
	@$(ESBUILD) --minify --target=$(BROWSERS) --outdir=$(@D) --loader:.bcmap=base64 --loader:.pfb=base64 console=web/src/app/style.css \
	    pdf-data=web/src/components/viewer/pdf-data.ts word=web/src/components/manuscript/word/word.ts tiff=web/src/components/exports/tiff.ts \
	    document=web/src/pages/manuscript/word-file/library.ts pdf=web/src/components/viewer/pdf.ts
	@cp $(PDFJS)/legacy/build/pdf.worker.min.mjs $(@D)/pdf-worker.js
	@cp $(PDFJS)/wasm/*_nowasm_fallback.js $(@D)
	@$(ESBUILD) --platform=node --outfile=$(BUILD)/chunks/list.mjs web/chunks.ts
	@chunks=$$($(NODE) $(BUILD)/chunks/list.mjs $(@D) $(BUILD)/chunks/meta.json) && \
	    $(ESBUILD) --minify --target=$(BROWSERS) --outdir=$(@D) --define:CHUNKS="$$chunks" console=web/src/app/loader.ts
	@cd node_modules && tail -n +1 $$($(NPM) ls --omit=dev --omit=optional --all --parseable | sed -n '/esbuild/d; /@napi-rs/d; s|/node_modules/|\n|; s|.*\n||p' | \
	    xargs -I{} find {} -maxdepth 1 -iname 'licen[cs]e*') \
	    $(PDFJS_LICENSES) rapidoc/dist/rapidoc-min.js.LICENSE.txt >$(abspath $(@D))/LICENSES
	@cp web/public/* $(@D)

# Checks the sources in $1 against this build's client, with a configuration in $2.
check-types = mkdir -p $2 && printf '{"extends":"%s","compilerOptions":{"paths":{"@evidenced/client":["../client/package"],"@evidenced/vocabulary":["%s"]}}}\n' \
              $(abspath $1/tsconfig.json $(VOCABULARY)) >$2/tsconfig.json && $(if-web-changed) node_modules/.bin/tsc -p $2

console-types: client $(NPM_PACKAGES)
	@echo '  TSC web'
	@$(call check-types,web,$(CONSOLE_CHECK))
	@$(if-web-changed) node_modules/.bin/tsc -p web/guide
	@$(if-web-changed) node_modules/.bin/tsc -p tools/reference

LLAMA_TOOLS = $(BUILD)/llama

.PHONY: check-llama

$(LLAMA_TOOLS)/made: tools/fetch-conda-program
	@tools/fetch-conda-program llama-server 'llama.cpp=*=cpu*' $(abspath $(@D))
	@touch $@

# check-llama: the pilot of a second reading against llama.cpp's server, with a model of random weights
# check-example: the example review in Chromium
# check-console: a whole review in Chromium; SCREENSHOTS=DIRECTORY saves every page at two widths
# check-console-full: the longer browser stories
# check-console-firefox: the main story in Firefox
# check-caddy: downloads that break off behind Caddy
check-example: CONSOLE_TESTS = $(EXAMPLE_STORY)
check-example: CONSOLE_CHECK = $(BUILD)/console-example
check-caddy: CONSOLE_TESTS = $(wildcard tests/console/caddy/*.test.ts)
check-caddy: CONSOLE_CHECK = $(BUILD)/console-caddy
check-console-firefox: CONSOLE_TESTS = $(MAIN_STORY) tests/console/full/review_alone.test.ts
check-console-firefox: CONSOLE_CHECK = $(BUILD)/console-firefox
check-console-firefox: export CONSOLE_BROWSER = firefox
check-console-full: CONSOLE_TESTS = $(wildcard tests/console/full/*.test.ts)
check-console-full: CONSOLE_CHECK = $(BUILD)/console-full
check-llama: CONSOLE_TESTS = $(wildcard tests/console/llama/*.test.ts)
check-llama: CONSOLE_CHECK = $(BUILD)/console-llama
check-llama: export LLAMA_SERVER = $(abspath $(LLAMA_TOOLS))/llama-server
check-llama: $(LLAMA_TOOLS)/made
check-example check-console check-console-full check-console-firefox check-caddy check-llama: console $(PROGRAMS) $(NPM_PACKAGES)
	@rm -rf $(CONSOLE_CHECK)/tests
	@$(ESBUILD) --platform=node --packages=external --splitting --sourcemap '--entry-names=[name]' --outdir=$(CONSOLE_CHECK)/tests $(CONSOLE_TESTS)
	@$(RUN_NODE) $(CONSOLE_CHECK)/tests

PAGES_SCALE  ?= 10
PAGES_ROUNDS ?= 3

.PHONY: bench-pages

# bench-pages: each page of a large review until it is complete, beside the list of studies; BENCH_ONLY=checks,analyses also prints their requests
bench-pages: console $(PROGRAMS)
	@$(ESBUILD) --platform=node --packages=external --outdir=$(BUILD)/$@ tests/console/pages_bench.ts
	@EVIDENCED_BIN=$(abspath $(O)) $(NODE) $(BUILD)/$@/pages_bench.js $(BUILD)/bench $(PAGES_SCALE) $(PAGES_ROUNDS) \
	    '$(filter-out pages,$(BENCH_ONLY))'

PICTURED = analyses example guided_appraisal ranking reader_page versions full/grid full/outcome_tables full/recipes

# guide-pictures: take the pictures in docs/guide from the main story, with the sample studies; needs pngquant and fonts-liberation
guide-pictures:
	@rm -rf $(BUILD)/pictures && mkdir -p $(BUILD)/pictures
	@$(MAKE) --no-print-directory check-console EVIDENCED_TEST_DATA= PICTURES=$(BUILD)/pictures \
	    CONSOLE_TESTS='$(MAIN_STORY) $(PICTURED:%=tests/console/%.test.ts)'
	@cd $(BUILD)/pictures && for picture in *.png; do \
	    pngquant --force --strip --nofs --output $(CURDIR)/docs/guide/$$picture 128 $$picture || exit; done
