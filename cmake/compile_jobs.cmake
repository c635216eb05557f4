# Fits the number of parallel compilers, and their use of memory, to this machine.
set(job_memory_min_mib 2500)  # The largest unit needs this much.
set(heap_max_mib 4000)

cmake_host_system_information(RESULT memory_mib QUERY TOTAL_PHYSICAL_MEMORY)
if(EXISTS /sys/fs/cgroup/memory.max)  # A container may have less than its host.
  file(STRINGS /sys/fs/cgroup/memory.max limit REGEX "^[0-9]+$")
  if(limit)
    math(EXPR limit "${limit} >> 20")
    if(limit LESS memory_mib)
      set(memory_mib ${limit})
    endif()
  endif()
endif()

include(ProcessorCount)
ProcessorCount(cores)
math(EXPR jobs "${memory_mib} / ${job_memory_min_mib}")
if(jobs GREATER cores)
  set(jobs ${cores})
endif()
if(jobs LESS 1)
  set(jobs 1)
endif()
if(OTENTO_UNITS)
  set_property(GLOBAL APPEND PROPERTY JOB_POOLS compile=${jobs})
  set(CMAKE_JOB_POOL_COMPILE compile)
endif()

# GCC collects garbage whenever its heap has doubled, which takes a sixth of its time. Let the heap grow to a third of a job's
# share of the memory first.
if(OTENTO_UNITS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  math(EXPR heap_mib "${memory_mib} / ${jobs} / 3 / 100 * 100")
  if(heap_mib GREATER heap_max_mib)
    set(heap_mib ${heap_max_mib})
  endif()
  math(EXPR heap_kib "${heap_mib} * 1024")
  target_compile_options(otento_options INTERFACE --param=ggc-min-heapsize=${heap_kib})
endif()

# Huge pages save a compiler a tenth of its time. Many kernels provide them only on request.
set(huge_page_mode /sys/kernel/mm/transparent_hugepage/enabled)
if(EXISTS ${huge_page_mode})
  file(STRINGS ${huge_page_mode} on_request REGEX "\\[madvise\\]")
endif()
if(on_request AND NOT CMAKE_BINARY_DIR MATCHES "[ :]")  # LD_PRELOAD cannot name a path with these characters.
  set(library ${CMAKE_BINARY_DIR}/huge_pages.so)
  if(${CMAKE_CURRENT_LIST_DIR}/huge_pages.c IS_NEWER_THAN ${library})
    execute_process(COMMAND ${CMAKE_C_COMPILER} -O2 -shared -fPIC ${CMAKE_CURRENT_LIST_DIR}/huge_pages.c -o ${library}
      COMMAND_ERROR_IS_FATAL ANY)
  endif()
  list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER env GLIBC_TUNABLES=glibc.malloc.hugetlb=1 LD_PRELOAD=${library})
endif()
