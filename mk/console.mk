# The web console. Building it needs npm; the daemon builds and runs without it.

CONSOLE       = web/dist
CONSOLE_CHECK = $(BUILD)/console
CONSOLE_SRCS  = $(wildcard web/public/* web/src/*.* web/src/*/*.* api/client/src/*.ts api/client/src/*/*.ts)
CONSOLE_TESTS = $(wildcard tests/console/*.test.ts)
MAIN_STORY    = tests/console/review.test.ts
ESBUILD       = web/node_modules/.bin/esbuild --bundle --format=esm --log-level=warning --alias:@evidenced/client=./api/client/src/index.ts
PDFJS         = web/node_modules/pdfjs-dist
PDFJS_LICENSES = $(addprefix pdfjs-dist/,cmaps/LICENSE standard_fonts/LICENSE_FOXIT wasm/LICENSE_*JBIG2 wasm/LICENSE_*OPENJPEG)

CHECK_STAGES += console-types check-console
CHECK_FULL_STAGES += check-console-full check-console-firefox

.PHONY: console console-if-possible console-types check-console check-console-full check-console-firefox guide-pictures

## make console         build the web console into web/dist
console: $(CONSOLE)/index.html

# A release archive has no .git and comes with the console built.
CONSOLE_PREBUILT = $(if $(wildcard .git),,$(wildcard $(CONSOLE)/index.html))
console-if-possible: $(if $(CONSOLE_PREBUILT),,$(if $(shell command -v $(NPM)),console))
	@test -e $(CONSOLE)/index.html || echo 'Continuing without the web console, which needs npm to build.' >&2

$(addsuffix /node_modules/.package-lock.json,web tests/console tests/load/peers): %/node_modules/.package-lock.json: %/package-lock.json
	@echo '  NPM $*'
	@cd $* && { $(NPM_CI) || $(NPM_CI); }
	@touch $@

$(CONSOLE)/index.html: $(CONSOLE_SRCS) web/tsconfig.json web/node_modules/.package-lock.json
	@echo '  ESBUILD web'
	@$(ESBUILD) --minify --target=es2022 --outdir=$(@D) console=web/src/main.tsx console=web/src/style.css
	@$(ESBUILD) --minify --target=es2022 --outdir=$(@D) --loader:.bcmap=binary --loader:.pfb=binary \
	    web/src/viewer/pdf.ts web/src/viewer/pdf-data.ts
	@cp $(PDFJS)/legacy/build/pdf.worker.min.mjs $(@D)/pdf-worker.js
	@cp $(PDFJS)/wasm/*_nowasm_fallback.js $(@D)
	@cd web/node_modules && tail -n +1 $$(ls -d */* @*/*/* | grep -i '/licen[cs]e' | grep -v -e esbuild -e @napi-rs) \
	    $(PDFJS_LICENSES) >$(abspath $(@D))/LICENSES
	@cp web/public/* $(@D)

console-types: client web/node_modules/.package-lock.json
	@echo '  TSC web'
	@mkdir -p $(CONSOLE_CHECK)
	@printf '{"extends":"%s","compilerOptions":{"paths":{"@evidenced/client":["../client/package"]}}}\n' \
	    $(abspath web/tsconfig.json) >$(CONSOLE_CHECK)/tsconfig.json
	@$(NODE_MODULES)/.bin/tsc -p $(CONSOLE_CHECK)

## make check-console   a whole review in Chromium; SCREENSHOTS=DIRECTORY saves every page at two widths
## make check-console-full   the longer browser stories
## make check-console-firefox   the main story in Firefox
check-console-firefox: CONSOLE_TESTS = $(MAIN_STORY)
check-console-firefox: CONSOLE_CHECK = $(BUILD)/console-firefox
check-console-firefox: export CONSOLE_BROWSER = firefox
check-console-full: CONSOLE_TESTS = $(wildcard tests/console/full/*.test.ts)
check-console-full: CONSOLE_CHECK = $(BUILD)/console-full
check-console check-console-full check-console-firefox: console $(PROGRAMS) tests/console/node_modules/.package-lock.json $(NODE_MODULES)/.package-lock.json
	@rm -rf $(CONSOLE_CHECK)/tests
	@$(ESBUILD) --platform=node --packages=external --sourcemap --outdir=$(CONSOLE_CHECK)/tests $(CONSOLE_TESTS)
	@ln -s $(abspath tests/console/node_modules tests/console/package.json) $(CONSOLE_CHECK)/tests
	@ln -sfn $(abspath $(NODE_MODULES)) $(CONSOLE_CHECK)/node_modules
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run -t $(BUILD)/totals/$@@$(PROFILE) $(CONSOLE_CHECK)/tests

## make guide-pictures  take the pictures in docs/guide from the main story, with the sample studies; needs pngquant
guide-pictures:
	@rm -rf $(BUILD)/pictures && mkdir -p $(BUILD)/pictures
	@$(MAKE) --no-print-directory check-console CONSOLE_TESTS=$(MAIN_STORY) EVIDENCED_TEST_DATA= PICTURES=$(BUILD)/pictures
	@cd $(BUILD)/pictures && for picture in *.png; do \
	    pngquant --force --strip --nofs --output $(CURDIR)/docs/guide/$$picture 48 $$picture || exit; done
