"""Writes the workbooks in this folder. It needs openpyxl, XlsxWriter and LibreOffice Calc."""
import datetime
import os
import shutil
import subprocess
import tempfile
import zipfile

import openpyxl
import xlsxwriter

os.chdir(os.path.dirname(os.path.abspath(__file__)))
HEADER = ['email', 'amount']
WAGES = [['Wages for May'], [], ['Name', 'E-Mail', 'Amount'], ['Jo Côté', 'jo@example.com', 1234.56], [],
         ['山田 花子', 'hanako@example.com', 0.1 + 0.2], ['Kim', ' kim@example.com ', '1,000'],
         ['Lee', 'lee@example.com', '=100*1.1']]


def workbook(**sheets):
    book = openpyxl.Workbook()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    return book


def with_parts(name, parts):
    """Copies libreoffice.xlsx, hides its second sheet, and replaces some parts."""
    with zipfile.ZipFile('libreoffice.xlsx') as old, zipfile.ZipFile(name, 'w', zipfile.ZIP_DEFLATED) as new:
        for path in old.namelist():
            text = old.read(path).decode().replace('sheetId="2" state="visible"', 'sheetId="2" state="hidden"')
            new.writestr(path, parts.get(path, text))


book = workbook(Notes=[['Ask HR about this file']], May=WAGES, April=[HEADER, ['old@example.com', 1]])
book['April'].sheet_state = 'hidden'
book.save('openpyxl.xlsx')
with tempfile.TemporaryDirectory() as folder:
    subprocess.run(['soffice', f'-env:UserInstallation=file://{folder}/profile', '--headless', '--convert-to', 'xlsx',
                    '--outdir', folder, 'openpyxl.xlsx'], check=True)
    shutil.move(f'{folder}/openpyxl.xlsx', 'libreoffice.xlsx')

with xlsxwriter.Workbook('xlsxwriter-inline.xlsx', {'constant_memory': True}) as book:
    sheet = book.add_worksheet()
    for number, row in enumerate(WAGES):
        sheet.write_row(number, 0, row)

book = workbook(May=[HEADER, ['a@x', datetime.date(2027, 1, 2)], ['b@x', 0.05], ['c@x', '#N/A'], ['d@x', 4], ['e@x', 5]])
book['May']['B3'].number_format = '0%'
book['May']['B6'].number_format = '#,##0 "SUN";[Red]-#,##0'
book['May'].row_dimensions[5].hidden = True
book.save('misleading.xlsx')

workbook(April=[HEADER, ['a@x', 1]], May=[HEADER, ['a@x', 2]]).save('two-sheets.xlsx')

MAIN = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main'
SHEET = 'xl/worksheets/sheet1.xml'
with_parts('phonetic.xlsx', {
    'xl/sharedStrings.xml': f'''<sst xmlns="{MAIN}">
        <si><t>氏名</t><rPh sb="0" eb="2"><t>シメイ</t></rPh><phoneticPr fontId="1"/></si><si><t>メール</t></si>
        <si><t>金額</t><rPh sb="0" eb="2"><t>キンガク</t></rPh></si>
        <si><r><t xml:space="preserve">山田 </t></r><r><rPr><b/></rPr><t>花子</t></r><rPh sb="0" eb="2"><t>ヤマダ</t></rPh></si></sst>''',
    SHEET: f'''<x:worksheet xmlns:x="{MAIN}"><x:sheetData>
        <x:row><x:c t="s"><x:v>0</x:v></x:c><x:c t="s"><x:v>1</x:v></x:c><x:c t="s"><x:v>2</x:v></x:c></x:row>
        <x:row><x:c t="s"><x:v>3</x:v></x:c><x:c t="str"><x:f>"a"&amp;"@x"</x:f><x:v>a@x</x:v></x:c><x:c><x:v>1.234</x:v></x:c></x:row>
        </x:sheetData></x:worksheet>'''})
with_parts('entities.xlsx', {SHEET: '<!DOCTYPE worksheet [<!ENTITY a "b">]><worksheet>&a;</worksheet>'})
with_parts('oversized.xlsx', {SHEET: '<worksheet>' + ' ' * (129 << 20) + '</worksheet>'})
