# cmake -DESBUILD=… -DWEB=… -DFOLDER=… -P embed.cmake: fills FOLDER with the files that sluiced serves, built from WEB (src/web).
cmake_minimum_required(VERSION 3.25)

# bundle(result file option...): the file with all that it imports, minified, for iOS Safari 15 and Samsung Internet 16.
function(bundle result file)
  execute_process(
    COMMAND "${ESBUILD}" "${file}" --bundle --minify --charset=utf8 --target=ios15,chrome92 --log-level=warning ${ARGN}
    WORKING_DIRECTORY "${WEB}/buyer" OUTPUT_VARIABLE text OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  set(${result} "${text}" PARENT_SCOPE)
endfunction()

# page(name): the HTML file, with its style sheets and scripts inside it.
function(page name)
  file(READ "${WEB}/buyer/${name}" html)
  string(REGEX REPLACE " *<!--[^>]*-->\n" "" html "${html}")
  string(REGEX MATCHALL "<link rel=\"stylesheet\" href=\"[^\"]+\">|<script [^>]*src=\"[^\"]+\"></script>" tags "${html}")
  foreach(tag IN LISTS tags)
    string(REGEX REPLACE ".*\"([^\"]+)\">.*" "\\1" file "${tag}")
    if(tag MATCHES "^<link")
      bundle(text "${file}")
      set(text "<style>${text}</style>")
    elseif(tag MATCHES "type=\"module\"")
      bundle(text "${file}" --format=esm)
      set(text "<script type=\"module\">${text}</script>")
    else()
      bundle(text "${file}" --format=iife)
      set(text "<script>${text}</script>")
    endif()
    string(REPLACE "${tag}" "${text}" html "${html}")
  endforeach()
  file(WRITE "${FOLDER}/${name}" "${html}")
endfunction()

file(REMOVE_RECURSE "${FOLDER}" "${FOLDER}.released")
file(ARCHIVE_EXTRACT INPUT "${WEB}/scripts-3ac4ff2.tar.gz" DESTINATION "${FOLDER}.released")
file(GLOB_RECURSE released "${FOLDER}.released/*.js")
file(GLOB unchanged "${WEB}/buyer/*.css" "${WEB}/buyer/*.svg" "${WEB}/buyer/*.json")
file(COPY ${released} ${unchanged} DESTINATION "${FOLDER}")
page(index.html)
page(docs.html)
bundle(text embed.js --format=iife)
file(WRITE "${FOLDER}/embed.js" "${text}\n")
